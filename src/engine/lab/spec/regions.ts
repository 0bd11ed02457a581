import type { ManagedName } from './spec'

export interface Region {
  readonly name: string
  readonly zones: readonly string[]
}

const regionWithZones = (name: string, suffixes: string): Region => ({
  name,
  zones: suffixes.split(' ').map((suffix) => `${name}${suffix}`),
})

/** The predefined regions and zones of each provider. A spec may also use any other name. */
export const regions: { readonly [managed in ManagedName]: readonly Region[] } = {
  plain: [
    { name: 'lab', zones: ['a', 'b', 'c'] },
    regionWithZones('north', '-1 -2 -3'),
    regionWithZones('south', '-1 -2'),
  ],
  gke: [
    regionWithZones('europe-west1', '-b -c -d'),
    regionWithZones('us-central1', '-a -b -c'),
    regionWithZones('asia-east1', '-a -b -c'),
  ],
  eks: [
    regionWithZones('eu-central-1', 'a b c'),
    regionWithZones('us-east-1', 'a b c'),
    regionWithZones('ap-south-1', 'a b c'),
  ],
  aks: [
    regionWithZones('westeurope', '-1 -2 -3'),
    regionWithZones('eastus', '-1 -2 -3'),
    regionWithZones('japaneast', '-1 -2 -3'),
  ],
}
