import { splitKey } from '#engine/api/object'
import type { NodeRules, ServiceInspection } from '#engine/lab/inspections/inspection'
import { shortMachineName } from '../../../kinds/machine/names'
import { ToneIcon } from '../../../marks/tone-icon'
import { useInspection } from '../../../session/engine/use-inspection'
import { Arrow, Box } from '../parts'
import { compareNames, LINES_MAX, splitAddress } from './service-model'

const TARGETS_MAX = 3

/** Each node's copy of a Service's rules, as the addresses that it forwards to. */
export function NodeRulesColumn({ service }: { readonly service: string }) {
  const { namespace, name } = splitKey(service)
  const inspection = useInspection<ServiceInspection>({ kind: 'service', namespace, name })
  const { nodes = [], nodeCount = 0, staleCount = 0 } = inspection ?? {}
  const withoutProxy = nodes.filter(({ state, hasProxy }) => state !== 'off' && !hasProxy)
  const lines = withoutProxy.length > 0 ? LINES_MAX - 1 : LINES_MAX
  const shown = nodes
    .slice(0, nodeCount > lines ? lines - 1 : lines)
    .sort((a, b) => compareNames(a.machine, b.machine))
  const where = withoutProxy.map(({ machine }) => machine).join(', ')
  return (
    <>
      <Arrow />
      <div className="cu-service-column cu-rules cu-stack">
        <p className="cu-label truncate">Rules on each node</p>
        {shown.map((node) => (
          <NodeRow key={node.machine} node={node} />
        ))}
        {nodeCount > shown.length && (
          <small>
            {nodeCount - shown.length} more nodes
            {staleCount > shown.length && `, ${staleCount - shown.length} stale`}
          </small>
        )}
        {where && (
          <small className="truncate font-semibold text-amber">
            No kube-proxy on {withoutProxy.length === nodeCount ? 'any node' : where}
          </small>
        )}
      </div>
    </>
  )
}

function NodeRow({ node }: { readonly node: NodeRules }) {
  const { machine, state, targets, targetCount } = node
  const shown = targets?.slice(0, targetCount > targets.length ? TARGETS_MAX : undefined) ?? []
  return (
    <Box
      className="cu-line"
      tone={state === 'stale' ? 'amber' : undefined}
      look={state === 'off' ? 'off' : undefined}
      data-testid="node-rules"
      data-name={machine}
      data-state={state}
    >
      <b className="w-[4.7em] flex-none truncate text-left" dir="rtl" title={machine}>
        <bdi>{shortMachineName(machine).replace(/.*…/, '…')}</bdi>
      </b>
      <span className="cu-targets cu-line">
        {shown.map(({ ip, isStale }) => {
          const Tag = isStale ? 's' : 'b'
          return (
            <Tag key={ip} className="cu-tag cu-new" data-tone={isStale ? 'red' : 'hue'} title={ip}>
              {splitAddress(ip)[1]}
            </Tag>
          )
        })}
        {targetCount > shown.length && <small>+{targetCount - shown.length}</small>}
        {targetCount === 0 && state !== 'off' && (
          <small>{targets ? 'no endpoints' : 'no rules'}</small>
        )}
      </span>
      {state === 'current' && <ToneIcon tone="green" />}
      {state === 'stale' && <small className="font-semibold text-amber">stale</small>}
      {state === 'off' && <small>off</small>}
    </Box>
  )
}
