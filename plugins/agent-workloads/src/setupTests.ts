import '@testing-library/jest-dom';
import { configure } from '@testing-library/react';

// Otherwise the pages of the next test have the drafts of this one.
afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
  window.history.replaceState(null, '', '/');
});

// Queries by role compute styles from every style sheet. Backstage adds dozens on import, and each page leaves some.
beforeEach(() =>
  document.head.querySelectorAll('style').forEach(style => style.remove()),
);

// Parsing the style sheets of each page is slow, and jsdom neither paints nor lays out. `toHaveStyle` can't see these.
const PAINT_AND_SPACING =
  /^ +(-webkit-|-moz-|align|animation|background|border|box-|color|cursor|fill|flex|font|gap|grid|justify|letter-|line-|margin|outline|padding|text-|transition|user-|vertical-)[\w-]*: .*;\n/gm;
const EMPTY_RULE = /^.* \{\n *\}\n/gm;
Object.defineProperty(HTMLStyleElement.prototype, 'textContent', {
  configurable: true,
  get() {
    return Reflect.get(Node.prototype, 'textContent', this);
  },
  set(css: string | null) {
    const rest = css?.replace(PAINT_AND_SPACING, '').replace(EMPTY_RULE, '');
    Reflect.set(Node.prototype, 'textContent', rest, this);
  },
});

// Whole pages render slowly if many tests share a processor.
const ASYNC_TIMEOUT_MS = 15_000;
// A test that fills in a whole form waits many times.
configure({
  asyncUtilTimeout: ASYNC_TIMEOUT_MS,
  getElementError: message => {
    const error = new Error((message ?? '').slice(0, 2000));
    error.name = 'TestingLibraryElementError';
    return error;
  },
});

// jsdom has no layout, but the drawing needs a ResizeObserver.
class NoResizeObserver implements ResizeObserver {
  observe() {}
  unobserve() {}
  disconnect() {}
}
globalThis.ResizeObserver ??= NoResizeObserver;

// jsdom can't scroll.
window.scrollTo = () => {};
Element.prototype.scrollIntoView = () => {};

// The test environment uses Node's Blob, which jsdom's FileReader refuses.
class NodeBlobReader {
  result = '';
  onload?: () => void;
  readAsDataURL(blob: Blob): void {
    void blob.arrayBuffer().then(bytes => {
      const text = Buffer.from(bytes).toString('base64');
      this.result = `data:${blob.type};base64,${text}`;
      this.onload?.();
    });
  }
}
Object.assign(globalThis, { FileReader: NodeBlobReader });
