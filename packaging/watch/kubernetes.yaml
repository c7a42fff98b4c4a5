# Runs `rehearse watch` beside a Redis Cluster. docs/watch.md has the command that replaces the namespace (redis), the
# pods' label (app=redis) and their Service (redis:6379) with yours.
apiVersion: v1
kind: ServiceAccount
metadata: {name: rehearse, namespace: redis}
---
# The servers' pods, and the objects that decide where they can run. The configuration is read from the servers.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: rehearse, namespace: redis}
rules:
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims, services]
  verbs: [list]
- apiGroups: [apps]
  resources: [statefulsets, deployments, replicasets]
  verbs: [list]
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [list]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [list]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list]
- apiGroups: [autoscaling.k8s.io]
  resources: [verticalpodautoscalers]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: rehearse, namespace: redis}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: rehearse}
subjects: [{kind: ServiceAccount, name: rehearse, namespace: redis}]
---
# Workers with their zones and taints, volumes, and the labels of namespaces, which affinity rules may select.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: rehearse}
rules:
- apiGroups: [""]
  resources: [nodes, namespaces, persistentvolumes]
  verbs: [list]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "rehearse:namespace:redis"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rehearse}
subjects: [{kind: ServiceAccount, name: rehearse, namespace: redis}]
---
apiVersion: v1
kind: Service
metadata: {name: rehearse, namespace: redis, labels: {app: rehearse}}
spec:
  clusterIP: None
  # Prometheus must also scrape a pod that is not Ready.
  publishNotReadyAddresses: true
  selector: {app: rehearse}
  ports: [{name: metrics, port: 9720}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rehearse, namespace: redis}
spec:
  serviceName: rehearse
  replicas: 1
  # With OrderedReady, a pod that is not Ready would block the update that fixes it.
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: rehearse}}
  template:
    metadata: {labels: {app: rehearse}}
    spec:
      serviceAccountName: rehearse
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        fsGroup: 65534
        # Otherwise each start makes the imported objects readable for the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: rehearse
        image: rehearse:watch
        args:
        - watch
        - redis:6379
        - --kubernetes=app=redis
        - --namespace=redis
        - --output=/recordings
        - --web.listen-address=0.0.0.0:9720
        # - --password-file=/secrets/password
        env:
        - {name: HOME, value: /tmp}
        ports: [{name: metrics, containerPort: 9720}]
        livenessProbe:
          httpGet: {path: /-/healthy, port: metrics}
          periodSeconds: 20
          failureThreshold: 3
        readinessProbe:
          httpGet: {path: /-/ready, port: metrics}
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {memory: 512Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: recordings, mountPath: /recordings}
        - {name: tmp, mountPath: /tmp}
        - {name: password, mountPath: /secrets, readOnly: true}
      volumes:
      - {name: tmp, emptyDir: {}}
      - {name: password, secret: {secretName: rehearse, optional: true, defaultMode: 0440}}
  volumeClaimTemplates:
  - metadata: {name: recordings}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
