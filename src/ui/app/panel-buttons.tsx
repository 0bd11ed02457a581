// The buttons that open the side panel while it is closed.
import { FileCode, PanelLeftOpen } from 'lucide-react'
import { Button } from '../base/controls/button'
import { Tip } from '../base/controls/tip'
import { usePage } from '../session/owners/contexts'
import { showDetails, uiStore } from '../session/view/ui-state'
import { isPanelShown, toggleManifest, useOpenPanels } from './panels'

export function ManifestButton() {
  const page = usePage()
  const isShown = isPanelShown(page, 'manifest', useOpenPanels())
  // An example's excerpt has its own button.
  if (page.isExample) return null
  return (
    <Tip text={isShown ? 'Hide manifest' : 'Show manifest'} keys="m">
      <Button
        variant="quiet"
        icon={FileCode}
        aria-pressed={isShown}
        onClick={() => toggleManifest(page)}
      >
        Manifest
      </Button>
    </Tip>
  )
}

/** Appears while something is selected and Details isn't open. */
export function DetailsButton() {
  const page = usePage()
  const selection = uiStore.use((state) => state.selection)
  const isOpen = useOpenPanels().includes('inspector')
  if (!selection || isOpen) return null
  return (
    <Button
      variant="primary"
      icon={PanelLeftOpen}
      data-testid="show-details"
      onClick={() => showDetails(page, selection)}
    >
      Details
    </Button>
  )
}
