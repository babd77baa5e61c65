// Bundles each GUI with its library into dist/.
import { build } from 'rolldown'

await build({
  cwd: import.meta.dirname,
  input: ['antd.jsx', 'element-plus.js', 'patternfly.jsx'],
  tsconfig: false,
  // The pages link to the style sheets.
  moduleTypes: { '.css': 'empty' },
  transform: { define: { 'process.env.NODE_ENV': '"production"' } },
  logLevel: 'silent',
  output: { dir: 'dist', minify: true },
})
