apiVersion: rehearse/v1
kind: Scenario
metadata: {name: worker-poweroff}
spec:
  question: A worker loses power for good. Are the pods of the StatefulSet made anew on another one?
  timeline:
    - at: 0s
      crash: {node: worker-1, for: forever}
  until: {atMost: 20min}
  observed:
    source: "https://github.com/rancher/rke2/issues/3913"
    values:
      - quantity: milestones.resynchronised < 20min
        seen: no
        note: "pods of the dead worker were Terminating for four hours, and none was made anew; all that could end it happens in the first six minutes of the twenty that are rehearsed"
