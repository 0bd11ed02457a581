import { hash32 } from '../../sim/random'

function hex(text: string, length: number): string {
  let digits = ''
  for (let i = 0; digits.length < length; i++) {
    digits += hash32(`${text}/${i}`).toString(16).padStart(8, '0')
  }
  return digits.slice(0, length)
}

function uuid(text: string): string {
  const digits = hex(text, 32)
  const parts = [digits.slice(0, 8), digits.slice(8, 12), digits.slice(12, 16)]
  return [...parts, digits.slice(16, 20), digits.slice(20)].join('-')
}

export const machineIds = (nodeName: string, bootCount: number) => ({
  machineID: hex(`machine ${nodeName}`, 32),
  systemUUID: uuid(`system ${nodeName}`),
  bootID: uuid(`boot ${nodeName} ${bootCount}`),
})
