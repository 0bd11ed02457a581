import './machine.css'
import { ServerCog } from 'lucide-react'
import { memo } from 'react'
import { NODES, PODS } from '#engine/api/resources'
import { shorten } from '../../base/text-width'
import { formatCount } from '../../base/words'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { shortMachineName } from '../../kinds/machine/names'
import { useStageContext } from '../stage-context'

/** Returns what the page can see of a real cluster's control plane. */
export function useControlPlaneText(): string {
  const { components = {} } = useStageContext().model
  const [nodeBlindSpot, podBlindSpot] = [useBlindSpot(NODES), useBlindSpot(PODS, 'kube-system')]
  const nodes = Object.keys(components)
  if (nodeBlindSpot) return "isn't visible. Machines are drawn from the pods' nodeName."
  if (nodes.length === 0) return "isn't visible, because no Node has a control-plane role."
  const where = nodes.length === 1 ? shortMachineName(nodes[0]!) : formatCount(nodes.length, 'Node')
  if (podBlindSpot) return `runs on ${where}. The pods in kube-system aren't visible.`
  const hasApiServer = Object.values(components).some((ids) => ids.includes('kube-apiserver'))
  return `runs on ${where}.${hasApiServer ? '' : ' Its components have no static pods.'}`
}

/** The width of the card's icon and padding. */
const TEXT_SPACING = 44

/** The card for a real cluster's control plane. The page can't know whether a load balancer is in front of it. */
export const ControlPlaneCard = memo(function ControlPlaneCard() {
  const text = useControlPlaneText()
  const { apiEndpoint, magnification } = useStageContext().layout
  return (
    <div
      className="card entrance"
      data-testid="control-plane"
      data-noun="control plane"
      title={`The control plane ${text}`}
    >
      <ServerCog size={15} aria-hidden className="text-accent" />
      <span className="client-name text-xs text-muted">
        {shorten(`The control plane ${text}`, apiEndpoint!.width / magnification - TEXT_SPACING)}
      </span>
    </div>
  )
})
