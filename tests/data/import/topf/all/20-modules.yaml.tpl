machine:
  kernel:
    modules:
    {{- range .Node.Data.modules }}
      - name: {{ . }}
    {{- end }}
