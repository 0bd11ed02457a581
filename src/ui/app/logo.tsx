import type { ClusterSpec } from '../../lab/spec'
import { Tip } from '../base/tip'
import { useActionDialog } from '../commands/dialog-state'
import { quorumText } from '../kinds/machine/etcd'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'

const sizeOf = ({ masters, etcdMachines }: ClusterSpec): string =>
  etcdMachines > 0 ? quorumText(etcdMachines, 'etcd member') : quorumText(masters)

/**
 * The left end of the top bar: the logo, the cluster's size (which opens New cluster) and Reset. At
 * widths where the controls barely fit, the product name is hidden and only the icon shows.
 */
export function Logo() {
  const { spec } = useSession()
  const openDialog = useUi((state) => state.openDialog)
  const plural = (count: number, noun: string) => (count === 1 ? noun : `${noun}s`)
  return (
    <div className="flex items-center gap-1.5">
      <img src="./kubarium.svg" alt="" width={22} height={22} />
      <h1 className="mr-1.5 ml-1 text-[15px] font-semibold tracking-tight max-[479px]:sr-only min-[1260px]:max-[1399px]:sr-only">
        Kubarium
      </h1>
      <Tip text={`New cluster… Current: ${sizeOf(spec)}`} keys="n">
        <button
          type="button"
          className="btn gap-0 font-normal text-muted"
          onClick={() => openDialog('set-up')}
          data-testid="cluster-chip"
        >
          <b className="font-semibold text-ink">{spec.masters}</b>&nbsp;
          {plural(spec.masters, 'master')}&nbsp;·&nbsp;
          <b className="font-semibold text-ink">{spec.workers}</b>&nbsp;
          {plural(spec.workers, 'worker')}
        </button>
      </Tip>
      <Tip text="Restart this cluster from scratch" keys="r">
        <button
          type="button"
          className="btn max-[479px]:hidden"
          aria-label="Reset the cluster"
          data-testid="reset"
          onClick={() => useActionDialog.getState().setDialog({ kind: 'reset' })}
        >
          Reset
        </button>
      </Tip>
    </div>
  )
}
