import type { HelmCommand } from '../call'

export const env: HelmCommand = {
  name: 'env',
  short: "print Helm's settings, as environment variables",
  args: [0, 1],
  *run(call) {
    const settings = new Map(Object.entries({ ...call.settings, HELM_NAMESPACE: call.namespace }))
    const [name] = call.args
    const lines = name
      ? [settings.get(name)]
      : [...settings].map(([key, value]) => `${key}="${value}"`)
    yield* call.print(`${lines.join('\n')}\n`)
  },
}
