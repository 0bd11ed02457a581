import { xrayStore } from '../../session/view/xray-state'

import './xray-note.css'

/** The note below the stage that explains the X-ray's marks. */
export function XrayNote() {
  const on = xrayStore.use((state) => state.on)
  if (!on) return null
  return (
    <p className="xray-note">
      X-ray shows the actual machines. Dashed amber marks where the API differs.
    </p>
  )
}
