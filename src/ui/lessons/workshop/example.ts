const directory = '../../../teaching/workshops/example/'
const texts = import.meta.glob<string>('../../../teaching/workshops/example/**', {
  query: '?raw',
  import: 'default',
  eager: true,
})

export const exampleFiles = (): readonly File[] =>
  Object.entries(texts).map(([path, text]) => new File([text], path.replace(directory, 'example/')))
