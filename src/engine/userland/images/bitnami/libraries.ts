// The shell functions that the scripts in Bitnami's charts load from the image.
import type { FileList } from '../../files/build'

const logFunction = (name: string) =>
  `${name}() { log "$(printf '%-5s' ${name.toUpperCase()}) ==> $*"; }\n`

export const libraries: FileList = {
  'opt/bitnami/scripts/liblog.sh': `log() { echo "$BITNAMI_APP_NAME $(date +%T).00 $*" >&2; }
${['info', 'warn', 'error'].map(logFunction).join('')}debug() { [ "$BITNAMI_DEBUG" != true ] || log "DEBUG ==> $*"; }
`,
  'opt/bitnami/scripts/libfs.sh': `. /opt/bitnami/scripts/liblog.sh
is_dir_empty() { [ -z "$(ls -A "$1" 2>/dev/null)" ]; }
is_mounted_dir_empty() { ! ls -A "$1" 2>/dev/null | grep -qv -e '^lost+found$' -e '^.snapshot$'; }
ensure_dir_exists() { mkdir -p "$1"; }
`,
  'opt/bitnami/scripts/libos.sh': `. /opt/bitnami/scripts/libfs.sh
am_i_root() { [ "$(id -u)" = 0 ]; }
retry_while() {
  local attempt
  for attempt in $(seq "\${2:-12}"); do
    $1 && return 0
    sleep "\${3:-5}"
  done
  return 1
}
`,
  'opt/bitnami/scripts/libvalidations.sh': `. /opt/bitnami/scripts/liblog.sh
is_boolean_yes() { case "\${1,,}" in 1 | yes | true) return 0 ;; *) return 1 ;; esac; }
is_empty_value() { [ -z "$1" ]; }
`,
  'opt/bitnami/scripts/libversion.sh': `get_sematic_version() { echo "$1" | cut -d . -f "$2"; }
`,
}
