apiVersion: rehearse/v1
kind: Scenario
metadata: {name: restart-all-new-ips}
spec:
  question: All six pods are deleted at once and come back under new addresses. Do the servers find each other again?
  timeline:
    - at: 0s
      delete: {target: all}
  until: {atMost: 5min}
  observed:
    source: "https://github.com/OT-CONTAINER-KIT/redis-operator/issues/1797 and 1782"
    values:
      - {quantity: recovered, seen: no, note: "cluster_state:fail once all pods are back, until somebody repairs it by hand; how often it was tried is not said"}
