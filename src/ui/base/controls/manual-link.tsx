import { manualTopics } from '../manual-topics'

/** A link to the manual. It opens a new tab, so that the cluster keeps running. */
export function ManualLink({ topic }: { readonly topic: keyof typeof manualTopics }) {
  const [label, path] = manualTopics[topic]
  return (
    <a className="link" href={`docs/${path}`} target="_blank" rel="noreferrer">
      {label}
    </a>
  )
}
