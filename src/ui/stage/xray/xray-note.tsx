import './xray-note.css'
import { useXray } from '../../session/view/xray-state'

/** The note below the stage that explains the X-ray's marks. */
export function XrayNote() {
  const on = useXray((state) => state.on)
  if (!on) return null
  return (
    <p className="xray-note">
      X-ray shows the actual machines. Dashed amber marks where the API differs.
    </p>
  )
}
