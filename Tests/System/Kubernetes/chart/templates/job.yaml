{{- if .Values.job.enabled }}
# It has the servers' labels and their affinity, and waits for all of them.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-wait
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      restartPolicy: OnFailure
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: wait
          image: {{ .Values.image }}
          command:
            - sh
            - -c
            - |
              sleep 3
              for pod in $(seq 0 {{ sub .Values.replicaCount 1 }}); do
                until getent hosts "{{ .Release.Name }}-$pod.{{ .Release.Name }}"; do sleep 1; done
              done
{{- end }}
