import { ScanEye } from 'lucide-react'
import { xrayStore } from '../../session/view/xray-state'

/**
 * Toggles the X-ray, which switches the stage between the state that the API reports and the
 * machines' actual state.
 */
export function XrayButton() {
  const { on, toggle } = xrayStore.use()
  return (
    <button
      type="button"
      className="btn xray-button"
      aria-pressed={on}
      aria-label="X-ray"
      title="X-ray: compare the API with the actual machines (X)"
      data-testid="xray"
      onClick={toggle}
    >
      <ScanEye size={14} aria-hidden />
      <span>X-ray</span>
    </button>
  )
}
