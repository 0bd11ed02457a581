import { useRef } from 'react'

interface Props {
  readonly children: string
  readonly accept: string
  readonly testId: string
  readonly isMultiple?: boolean
  readonly isFolder?: boolean
  readonly className?: string
  onFiles(files: readonly File[]): void
}

/** A button that opens the browser's file picker. */
export function FileButton(props: Props) {
  const { children, accept, testId, isMultiple = false, className = 'btn', onFiles } = props
  const picker = useRef<HTMLInputElement>(null)
  return (
    <>
      <button type="button" className={className} onClick={() => picker.current?.click()}>
        {children}
      </button>
      <input
        ref={picker}
        type="file"
        accept={accept}
        multiple={isMultiple}
        {...(props.isFolder && { webkitdirectory: '' })}
        hidden
        data-testid={testId}
        onChange={({ target }) => {
          const files = [...(target.files ?? [])]
          target.value = ''
          if (files.length > 0) onFiles(files)
        }}
      />
    </>
  )
}
