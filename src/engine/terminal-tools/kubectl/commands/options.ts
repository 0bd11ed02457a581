// `kubectl options`. Mirrors `NewCmdOptions` in k8s.io/kubectl.
import type { Command } from '../call'
import { optionHelp } from '../help'
import { globalFlags } from '../interface/interface'

export const options: Command = {
  name: 'options',
  short: 'Print the list of flags inherited by all commands',
  isHidden: true,
  *run(call) {
    const entries = globalFlags.filter(({ isHidden }) => !isHidden).map(optionHelp)
    yield* call.print(
      `The following options can be passed to any command:\n\n${entries.join('\n\n')}\n`,
    )
  },
}
