import { Toggle } from '../../base/toggle'
import { useView } from '../../session/view-settings'
import { requestEditorAction } from '../editor-commands'

export default function VimKeysOffer() {
  const isOn = useView((view) => view.vimKeys)
  const onChange = (vimKeys: boolean) => {
    useView.getState().set({ vimKeys })
    requestEditorAction('focus')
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
