import { xrayStore } from '../../session/view/xray-state'

/** The note below the stage that explains the X-ray's marks. */
export function XrayNote() {
  const on = xrayStore.use((state) => state.on)
  if (!on) return null
  return (
    <p className="stage-note tone-amber">
      X-ray shows the actual machines. Dashed amber marks where the API differs.
    </p>
  )
}
