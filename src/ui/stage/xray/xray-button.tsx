import { ScanEye } from 'lucide-react'
import { Button } from '../../base/controls/button'
import { xrayStore } from '../../session/view/xray-state'

/**
 * Toggles the X-ray, which switches the stage between the state that the API reports and the
 * machines' actual state.
 */
export function XrayButton() {
  const { on, toggle } = xrayStore.use()
  return (
    <Button
      icon={ScanEye}
      className="xray-button"
      aria-pressed={on}
      aria-label="X-ray"
      title="X-ray: compare the API with the actual machines (X)"
      data-testid="xray"
      onClick={toggle}
    >
      <span>X-ray</span>
    </Button>
  )
}
