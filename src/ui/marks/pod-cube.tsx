import './pod-cube.css'
import type { SVGProps } from 'react'
import type { SocketState } from '../kinds/workloads/sockets'

/** A cube stands for a container in a pod's tile, and for a pod in a socket. */
export function Cube({
  state,
  ...rest
}: SVGProps<SVGSVGElement> & { readonly state: SocketState }) {
  return (
    <svg {...rest} className="cube" data-state={state} viewBox="0 0 22 24" aria-hidden>
      <path d="M11 1 21 6.5v11L11 23 1 17.5v-11z" />
      {state !== 'empty' && <path d={state === 'unready' ? ALERT : EDGES} />}
    </svg>
  )
}

const EDGES = 'M1.5 6.8 11 12l9.5-5.2M11 12v10.4'
const ALERT = 'M11 6.8v6M11 17.2v.1'
