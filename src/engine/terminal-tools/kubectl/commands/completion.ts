// `kubectl completion`. Mirrors `RunCompletion` in k8s.io/kubectl.
import type { Command } from '../call'
import { interfaceOf } from '../interface/interface'

/**
 * Completion scripts by shell name. Each script calls `kubectl __complete`, so its suggestions
 * include objects in the cluster.
 */
const scripts: { readonly [shell: string]: string } = {
  bash: `# Completes kubectl in bash: source <(kubectl completion bash)
__start_kubectl() {
  local line
  COMPREPLY=()
  while IFS= read -r line; do
    case "$line" in
      :*) ;;
      *) COMPREPLY+=("\${line%%$'\\t'*}") ;;
    esac
  done < <("\${COMP_WORDS[0]}" __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}

complete -o default -F __start_kubectl kubectl
`,
  zsh: `#compdef kubectl
# Completes kubectl in zsh: source <(kubectl completion zsh)
_kubectl() {
  local line
  local -a found
  for line in "\${(@f)$(\${words[1]} __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)}"; do
    [[ $line == :* ]] || found+=("\${\${line%%$'\\t'*}//:/\\\\:}:\${line#*$'\\t'}")
  done
  (( \${#found} )) && _describe kubectl found || _files
}

compdef _kubectl kubectl
`,
  fish: `# Completes kubectl in fish: kubectl completion fish | source
function __kubectl_complete
  set -l words (commandline -opc)
  kubectl __complete $words[2..-1] (commandline -ct) 2>/dev/null | string match -v ':*'
end

complete -c kubectl -f -a '(__kubectl_complete)'
`,
  powershell: `# Completes kubectl in PowerShell: kubectl completion powershell | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName kubectl -ScriptBlock {
  param($word, $line, $position)
  $words = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
  if ($word -eq '') { $words += '""' }
  kubectl __complete @words 2>$null | Where-Object { $_ -notlike ':*' } | ForEach-Object {
    $value, $text = $_ -split "\`t", 2
    [System.Management.Automation.CompletionResult]::new($value, $value, 'ParameterValue', $(if ($text) { $text } else { $value }))
  }
}
`,
}

export const completion: Command = {
  ...interfaceOf('completion'),
  *run(call) {
    const [shell, ...more] = call.args
    if (shell === undefined) throw call.usageError('Shell not specified.')
    if (more.length > 0) {
      throw call.usageError('Too many arguments. Expected only the shell type.')
    }
    const script = Object.hasOwn(scripts, shell) ? scripts[shell] : undefined
    if (script === undefined) throw call.usageError(`Unsupported shell type "${shell}".`)
    yield* call.print(script)
  },
}
