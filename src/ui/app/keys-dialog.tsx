import { DialogFrame } from '../base/controls/dialog-frame'
import { Toggle } from '../base/controls/toggle'
import { usePage } from '../session/owners/contexts'
import { openDialog } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { type KeyHelp, useKeyHelp } from './key-help'
import { MachineLegend, PodLegend } from './legend'
import { WireLegend } from './wire-legend'

const TOUCH_HELP: readonly KeyHelp[] = [
  { keys: 'Touch and hold', description: 'Open the actions menu, or show a tooltip' },
  { keys: 'Double-tap', description: "Open a card's close-up" },
  { keys: 'Pinch', description: 'Zoom the stage' },
]

/** The dialog that lists the keyboard shortcuts and explains the stage's symbols. */
export function KeysDialog() {
  const page = usePage()
  const help = useKeyHelp()
  const { singleKeys, set } = viewStore.use()
  return (
    <DialogFrame
      title="Keyboard shortcuts and symbols"
      wide="full"
      onClose={() => openDialog(page, undefined)}
    >
      <div className="grid gap-x-8 gap-y-5 min-[760px]:grid-cols-2 min-[1100px]:grid-cols-3">
        <div className="gap-8 min-[1100px]:col-span-2 min-[1100px]:columns-2">
          <div className="mb-4">
            <Toggle isOn={singleKeys} onChange={(isOn) => set({ singleKeys: isOn })}>
              Single-key shortcuts
            </Toggle>
          </div>
          {help.map(([group, keys]) => (
            <KeyGroup key={group} title={group} keys={keys} />
          ))}
          <KeyGroup title="Touch" keys={TOUCH_HELP} />
        </div>
        <div className="grid content-start gap-5">
          <div>
            <h3 className="mb-2 text-sm font-semibold">Pods</h3>
            <PodLegend />
          </div>
          <div>
            <h3 className="mb-2 text-sm font-semibold">Wires and outlines</h3>
            <WireLegend />
          </div>
          <div>
            <h3 className="mb-2 text-sm font-semibold">Machines</h3>
            <MachineLegend />
          </div>
        </div>
      </div>
    </DialogFrame>
  )
}

function KeyGroup({ title, keys }: { readonly title: string; readonly keys: readonly KeyHelp[] }) {
  return (
    <div className="mb-4 break-inside-avoid">
      <h3 className="mb-1.5 text-sm font-semibold">{title}</h3>
      <dl className="grid grid-cols-[9rem_1fr] items-center gap-y-1 text-sm">
        {keys.map(({ keys: names, description }) => (
          <div key={names} className="contents">
            <dt className="w-fit rounded-md border border-line bg-raised px-1.5 font-mono text-xs leading-6 font-semibold whitespace-nowrap">
              {names}
            </dt>
            <dd className="text-muted">{description}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}
