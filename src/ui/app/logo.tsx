import { ChevronDown, GraduationCap } from 'lucide-react'
import type { ClusterSpec } from '../../lab/spec/spec'
import { Button } from '../base/button'
import { Tip } from '../base/tip'
import { pluralize } from '../base/words'
import { quorumText } from '../kinds/machine/etcd'
import { Needs } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { useLab } from '../session/sources/hooks'
import { spoilersOf } from '../session/teaching/spoilers'
import { openDialog } from '../session/view/ui-state'

function sizeOf(
  page: Page,
  { masters, etcdMachines }: ClusterSpec,
  voterCount: number | undefined,
): string {
  const members = voterCount ?? (etcdMachines || masters)
  const isOnePerMaster = etcdMachines === 0 && members === masters
  return isOnePerMaster
    ? quorumText(spoilersOf(page), masters)
    : quorumText(spoilersOf(page), members, 'etcd member')
}

/** The left end of the top bar: the name, the cluster's size, which opens New cluster, and Learn. */
export function Logo() {
  const page = usePage()
  return (
    <div className="flex items-center gap-1.5">
      <img src="./kubarium.svg" alt="" width={22} height={22} />
      <h1 className="mr-1.5 ml-1 text-[15px] font-semibold tracking-tight max-[479px]:sr-only">
        Kubarium
      </h1>
      <Needs capability="setup">
        <ClusterChip />
      </Needs>
      <Needs capability="lessons">
        <Button variant="quiet" onClick={() => openDialog(page, 'learn')} data-testid="learn">
          <GraduationCap size={15} aria-hidden /> <span className="max-[479px]:sr-only">Learn</span>
        </Button>
      </Needs>
    </div>
  )
}

/** Includes the machines that were added after the start. Undefined until the engine has responded. */
function useMachineCount(role: 'master' | 'worker'): number | undefined {
  return useLab(
    (state) => state?.machines.filter((machine) => machine.role === role).length,
    [role],
  )
}

function ClusterChip() {
  const page = usePage()
  const { spec } = useSession()
  const voterCount = useLab((state) => state?.etcdVoterCount, [])
  const masters = useMachineCount('master') ?? spec.masters
  const workers = useMachineCount('worker') ?? spec.workers
  const current = spec.nodes
    ? 'a simulated copy of a real cluster'
    : sizeOf(page, { ...spec, masters }, voterCount)
  return (
    <Tip text={`New cluster… Current: ${current}`} keys="n">
      <Button
        variant="quiet"
        className="gap-0 pr-1.5 font-normal text-muted"
        onClick={() => openDialog(page, 'set-up')}
        data-testid="cluster-chip"
      >
        {spec.nodes ? 'Copy' : <Count count={masters} noun="master" />}&nbsp;·&nbsp;
        <Count count={spec.nodes?.length ?? workers} noun={spec.nodes ? 'node' : 'worker'} />
        <ChevronDown size={14} aria-hidden className="ml-1" />
      </Button>
    </Tip>
  )
}

function Count({ count, noun }: { readonly count: number; readonly noun: string }) {
  return (
    <>
      <b className="font-semibold text-ink">{count}</b>&nbsp;{pluralize(count, noun)}
    </>
  )
}
