import type { ComponentProps } from 'react'
import { Dialog } from 'react-aria-components/Dialog'
import { Modal, ModalOverlay } from 'react-aria-components/Modal'
import { useOpenOverlay } from './open-overlays'

interface Props extends ComponentProps<typeof Dialog> {
  /** The size and the layout of the box around the dialog. */
  readonly boxClassName: string
  /** Where the box is. The default is the window's center. */
  readonly placeClassName?: string
  /** Set if closing the dialog cancels long work, which a stray click shouldn't do. */
  readonly ignoresOutsideClick?: boolean | undefined
  onClose(): void
}

/** An empty dialog above the dimmed page. Esc or a click outside closes it. */
export function ModalDialog(props: Props) {
  const { boxClassName, placeClassName, ignoresOutsideClick, onClose, className, ...rest } = props
  useOpenOverlay()
  return (
    <ModalOverlay
      isOpen
      isDismissable={!ignoresOutsideClick}
      onOpenChange={(isOpen) => !isOpen && onClose()}
      className={`fixed inset-0 grid bg-[rgb(10_14_24/0.45)] zoomed:overflow-y-auto ${placeClassName ?? 'z-40 place-items-center'}`}
    >
      <Modal className={`floating rounded-2xl bg-surface outline-none ${boxClassName}`}>
        <Dialog className={`outline-none ${className}`} {...rest} />
      </Modal>
    </ModalOverlay>
  )
}
