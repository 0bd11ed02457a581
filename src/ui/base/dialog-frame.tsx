import { X } from 'lucide-react'
import type { ReactNode } from 'react'
import { Dialog } from 'react-aria-components/Dialog'
import { Heading } from 'react-aria-components/Heading'
import { Modal, ModalOverlay } from 'react-aria-components/Modal'

interface Props {
  readonly title: string
  readonly children: ReactNode
  /** Makes the dialog wider. With `full` it takes nearly the whole width of the window. */
  readonly wide?: boolean | 'full'
  /** Set if closing the dialog cancels long work, which a stray click shouldn't do. */
  readonly ignoresOutsideClick?: boolean
  onClose(): void
}

const WIDTHS: { readonly [wide: string]: string } = {
  false: 'w-[min(560px,94vw)]',
  true: 'w-[min(900px,94vw)]',
  full: 'w-[min(1180px,96vw)]',
}

/** A centered modal dialog. Esc or a click outside closes it. */
export function DialogFrame(props: Props) {
  const { title, children, wide = false, ignoresOutsideClick = false, onClose } = props
  return (
    <ModalOverlay
      isOpen
      isDismissable={!ignoresOutsideClick}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      className="fixed inset-0 z-40 grid place-items-center bg-[rgb(10_14_24/0.45)]"
    >
      <Modal
        className={`max-h-[92vh] overflow-auto rounded-2xl border border-line bg-surface shadow-xl outline-none ${WIDTHS[String(wide)]}`}
      >
        <Dialog className="enlarged p-5 outline-none">
          <div className="mb-4 flex items-center justify-between">
            <Heading slot="title" className="text-lg font-semibold">
              {title}
            </Heading>
            <button type="button" className="btn px-1.5" aria-label="Close" onClick={onClose}>
              <X size={15} aria-hidden />
            </button>
          </div>
          {children}
        </Dialog>
      </Modal>
    </ModalOverlay>
  )
}
