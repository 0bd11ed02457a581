// The parts of kubectl that a plain `kubectl apply -f` doesn't run. The code that it shares with other
// commands reaches them through `Call.kubectl`, so that they can load later.
export { complete } from './completion/complete'
export { buildKustomization } from './kustomize/build'
export { formatNames, formatOf } from './printers/output-format'
export { withRequestLog } from './request-log'
