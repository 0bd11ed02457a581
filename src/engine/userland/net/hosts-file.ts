/** Returns a name's addresses in the text of an `/etc/hosts`. */
export function lookUpHosts(text: string, name: string): string[] {
  const bare = name.replace(/\.$/, '')
  if (!text.includes(bare)) return []
  return text.split('\n').flatMap((line) => {
    const [address = '', ...names] = (line.split('#')[0] ?? '').trim().split(/\s+/)
    return names.includes(bare) ? address : []
  })
}
