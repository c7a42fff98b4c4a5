# The recorder in a cluster of its own kind: it reads the servers and, of Kubernetes, what its model needs. Replace the
# namespace (redis), the label (app=redis) and the Service (redis) by yours, and the image by one of
# packaging/Containerfile. With passwords: a Secret, mounted as below.
apiVersion: v1
kind: ServiceAccount
metadata: {name: rehearse, namespace: redis}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: rehearse, namespace: redis}
rules:
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims, services]
  verbs: [get, list]
- apiGroups: [apps]
  resources: [statefulsets, deployments, replicasets]
  verbs: [get, list]
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: rehearse, namespace: redis}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: rehearse}
subjects: [{kind: ServiceAccount, name: rehearse, namespace: redis}]
---
# Workers with their zones and taints, and volumes. Without it both are unknown.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: rehearse}
rules:
- apiGroups: [""]
  resources: [nodes, namespaces, persistentvolumes]
  verbs: [get, list]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: rehearse}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rehearse}
subjects: [{kind: ServiceAccount, name: rehearse, namespace: redis}]
---
apiVersion: v1
kind: Service
metadata: {name: rehearse, namespace: redis, labels: {app: rehearse}}
spec:
  selector: {app: rehearse}
  ports: [{name: metrics, port: 9720}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rehearse, namespace: redis}
spec:
  serviceName: rehearse
  replicas: 1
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
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: rehearse
        image: rehearse:latest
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
          httpGet: {path: /healthz, port: metrics}
          periodSeconds: 20
          failureThreshold: 3
        readinessProbe:
          httpGet: {path: /readyz, port: metrics}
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
        # - {name: password, mountPath: /secrets, readOnly: true}
      volumes:
      - {name: tmp, emptyDir: {}}
      # - {name: password, secret: {secretName: redis, defaultMode: 0440}}
  volumeClaimTemplates:
  - metadata: {name: recordings}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
