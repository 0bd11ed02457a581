import { X } from 'lucide-react'
import type { ComponentProps } from 'react'
import { IconButton } from './icon-button'

/** The button that closes any panel, dialog, list or close-up. `label` names what it closes. */
export function CloseButton(props: Omit<ComponentProps<typeof IconButton>, 'icon'>) {
  return <IconButton {...props} icon={X} className={`btn-quiet ${props.className ?? ''}`} />
}
