# The programs write one JSON object a line. Its fields become those of the record, beside `kubernetes`.
{{- $own := dict "name" "es" "host" "elasticsearch" "logstash_format" true "logstash_prefix" "planetary-survival" "suppress_type_name" true "replace_dots" true }}
{{- $output := ternary $own .Values.monitoring.logs .Values.monitoring.elasticsearch }}
{{- /* Helm merges the default format into any output, and Fluent Bit does not start with a property that the plugin lacks. */}}
{{- if and (eq (get $output "format") "json_lines") (not (has $output.name (list "stdout" "http" "tcp" "udp" "websocket"))) }}
{{- $output = omit $output "format" }}
{{- end }}
pipeline:
  inputs:
    - name: tail
      tag: kube.*
      path: /var/log/containers/*_{{ .Values.namespace }}_*.log
      multiline.parser: docker, cri
      db: /positions/tail.db
      read_from_head: true
      mem_buf_limit: 20MB
      skip_long_lines: true
  filters:
    - { name: kubernetes, match: kube.*, merge_log: true, keep_log: false, annotations: false }
  outputs:
    - {{ merge (dict "match" "kube.*" "retry_limit" "no_limits") $output | toJson }}
