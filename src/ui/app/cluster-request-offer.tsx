import { useState } from 'react'
import { formatCount } from '../base/words'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { Offer } from '../session/view/offer'

/** Offers the cluster that `minikube start` or `kind create cluster` needs, except in a lesson. */
export function ClusterRequestOffer() {
  const session = useSession()
  const request = useLab((state) => state?.clusterRequest, [])
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const [closedAt, setClosedAt] = useState<number>()
  const [isCreating, setIsCreating] = useState(false)
  if (!request || hasLesson || request.at === closedAt) return null
  if (isCreating)
    return <Offer id="cluster-request" rank="task" tone="busy" text="Creating the cluster…" />
  const { installer, masters, workers } = request.spec
  const create = async () => {
    setIsCreating(true)
    const { followRequest } = await import('./follow-request')
    await followRequest(session, request)
    setIsCreating(false)
  }
  return (
    <Offer
      id="cluster-request"
      rank="task"
      tone="plain"
      text={`${installer} needs a new cluster with ${formatCount(masters + workers, 'node')}.`}
      detail="Your files are copied, and this run is kept."
      action={{ label: 'Create cluster', isPrimary: true, run: create }}
      onClose={() => setClosedAt(request.at)}
    />
  )
}
