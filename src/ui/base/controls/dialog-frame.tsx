import type { ReactNode } from 'react'
import { Heading } from 'react-aria-components/Heading'
import { CloseButton } from './close-button'
import { ModalDialog } from './modal-dialog'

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
  full: 'w-[min(1180px,96vw)] presenter:w-[96vw]',
}

/** A centered modal dialog. Esc or a click outside closes it. */
export function DialogFrame(props: Props) {
  const { title, children, wide = false, ignoresOutsideClick, onClose } = props
  return (
    <ModalDialog
      boxClassName={`max-h-[92vh] overflow-auto ${WIDTHS[String(wide)]}`}
      onClose={onClose}
      ignoresOutsideClick={ignoresOutsideClick}
      className="enlarged p-5"
    >
      <div className="mb-4 flex items-center justify-between">
        <Heading slot="title" className="text-lg font-semibold">
          {title}
        </Heading>
        <CloseButton label="Close" keys="Esc" onClick={onClose} />
      </div>
      {children}
    </ModalDialog>
  )
}
