import { Toggle } from '../../base/controls/toggle'
import { usePage } from '../../session/owners/contexts'
import { viewStore } from '../../session/view/view-settings'
import { requestEditorAction } from '../editor-commands'

export default function VimKeysOffer() {
  const page = usePage()
  const isOn = viewStore.use((view) => view.vimKeys)
  const onChange = (vimKeys: boolean) => {
    viewStore(page).getState().set({ vimKeys })
    requestEditorAction(page, 'focus')
  }
  return (
    <div className="mt-1.5 flex flex-wrap items-center gap-x-3">
      <Toggle isOn={isOn} onChange={onChange}>
        Vim keys
      </Toggle>
      {isOn && (
        <span className="text-xs">
          Esc, then <kbd className="font-semibold">:wq</kbd> saves.
        </span>
      )}
    </div>
  )
}
