# Alerts about the newest night, for Prometheus: rule_files: [prometheus-alerts.yaml].
# The metrics come from `skidpad serve NIGHTS` (/metrics) or `skidpad trend NIGHTS --openmetrics FILE`.
groups:
  - name: skidpad
    rules:
      - alert: SkidpadScenarioFails
        expr: skidpad_night_cells_failed > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.scenario }} fails on {{ $labels.release }}"
          description: "{{ $value }} of the newest night's cells did not pass (driver {{ $labels.driver }}, {{ $labels.topology }})."
      - alert: SkidpadNumberGotWorse
        expr: skidpad_trend_nights_since_move{direction="worse"} <= 7
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.number }} of {{ $labels.scenario }} got worse on {{ $labels.release }}"
          description: "It moved {{ $value }} nights before the newest one and has stayed there. `skidpad trend` says by how much."
      - alert: SkidpadFlaky
        expr: skidpad_night_flakes / skidpad_night_cells > 0.1
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.scenario }} is flaky on {{ $labels.release }}"
          description: "{{ $value | humanizePercentage }} of its cells ended differently when they were repeated."
      - alert: SkidpadNightIncomplete
        expr: skidpad_night_incomplete > 0
        for: 12h  # a night that still goes on is incomplete, too
        labels:
          severity: warning
        annotations:
          summary: "The newest night is incomplete"
          description: "A part is missing, or runs were not made. `skidpad trend` names them."
      - alert: SkidpadNightMissing
        expr: time() - skidpad_night_start_time_seconds > 36 * 3600
        labels:
          severity: warning
        annotations:
          summary: "No night for {{ $value | humanizeDuration }}"
          description: "The nightly matrix did not run, or its results did not arrive."
