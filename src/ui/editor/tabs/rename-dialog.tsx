import { useState } from 'react'
import { Heading } from 'react-aria-components/Heading'
import { Input } from 'react-aria-components/Input'
import { Label } from 'react-aria-components/Label'
import { TextField } from 'react-aria-components/TextField'
import { Button } from '../../base/controls/button'
import { ModalDialog } from '../../base/controls/modal-dialog'
import { usePage } from '../../session/owners/contexts'
import { tabsStore } from './tabs'

/** A dialog for renaming a tab. Enter confirms and Esc cancels. */
export default function RenameDialog({ id, onDone }: { readonly id: string; onDone(): void }) {
  const page = usePage()
  const { tabs, rename } = tabsStore(page).getState()
  const [name, setName] = useState(tabs.find((tab) => tab.id === id)?.name ?? '')
  return (
    <ModalDialog boxClassName="w-[min(380px,94vw)]" onClose={onDone} className="p-5">
      <Heading slot="title" className="mb-3 text-base font-semibold">
        Rename tab
      </Heading>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          rename(id, name)
          onDone()
        }}
      >
        <TextField value={name} onChange={setName} autoFocus className="block">
          <Label className="mb-1 block text-[13px] text-muted">Name</Label>
          <Input
            className="field w-full"
            maxLength={80}
            onFocus={(event) => selectStem(event.currentTarget)}
            data-testid="tab-name"
          />
        </TextField>
        <div className="mt-4 flex justify-end gap-2">
          <Button className="h-8" onClick={onDone}>
            Cancel
          </Button>
          <Button type="submit" variant="primary" className="h-8" disabled={name.trim() === ''}>
            Rename
          </Button>
        </div>
      </form>
    </ModalDialog>
  )
}

/** Selects the file name without its extension, as file managers do. */
function selectStem(input: HTMLInputElement): void {
  const dot = input.value.lastIndexOf('.')
  input.setSelectionRange(0, dot > 0 ? dot : input.value.length)
}
