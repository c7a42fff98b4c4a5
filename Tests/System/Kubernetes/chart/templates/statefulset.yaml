apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicaCount }}
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: redis
          image: {{ .Values.image }}
          command:
            - sh
            - -c
            - |
              password=$(cat "$REDIS_PASSWORD_FILE")
              exec redis-server /etc/redis/redis.conf --requirepass "$password" --masterauth "$password"
          env:
            - {name: REDIS_PASSWORD_FILE, value: /secrets/password}
          ports:
            - {name: redis, containerPort: 6379}
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.lifecycleHooks }}
          lifecycle: {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - {name: config, mountPath: /etc/redis}
            - {name: password, mountPath: /secrets/}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap:
            name: {{ .Release.Name }}
        - name: password
          secret:
            secretName: {{ required "existingSecret is required" .Values.existingSecret }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {{ .Values.volumeSize }}}
