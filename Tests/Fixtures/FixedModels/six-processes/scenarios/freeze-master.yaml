apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: freeze-master
spec:
  question: A master stops (SIGSTOP) without closing its connections. When is its replica promoted?
  parameters:
    for: {type: duration, default: forever, description: "when it goes on (SIGCONT); a freeze shorter than the node timeout changes nothing"}
  timeline:
    - at: 0s
      freeze: {role: master, for: $for}
  until: {atMost: 60s}
