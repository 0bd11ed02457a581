import { Component, type ReactNode } from 'react'
import { Button } from '../controls/button'

interface Props {
  /** The name of the wrapped component, as the subject of the error message: `The stage`. */
  readonly what: string
  readonly children: ReactNode
}

/**
 * Keeps a render error from crashing the rest of the page, and shows it with a Try again button.
 */
export class ErrorBoundary extends Component<Props, { readonly message?: string }> {
  override state: { readonly message?: string } = {}

  static getDerivedStateFromError(error: unknown) {
    return { message: error instanceof Error ? error.message : String(error) }
  }

  override render() {
    const { message } = this.state
    if (message === undefined) return this.props.children
    return (
      <div role="alert" className="m-4 rounded-xl border border-red bg-red-soft p-4 text-red">
        <p className="font-semibold">{this.props.what} crashed. The cluster keeps running.</p>
        <p className="my-2 break-words font-mono text-xs">{message}</p>
        <Button onClick={() => this.setState({ message: undefined })}>Try again</Button>
      </div>
    )
  }
}
