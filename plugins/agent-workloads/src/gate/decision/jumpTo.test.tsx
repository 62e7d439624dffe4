import { jumpTo } from './jumpTo';

describe('jumpTo', () => {
  const resized: Array<() => void> = [];
  const disconnect = jest.fn();
  const scroll = jest.fn();
  const heading = document.createElement('h2');
  heading.tabIndex = -1;
  const { ResizeObserver } = window;

  beforeEach(() => {
    resized.length = 0;
    jest.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(scroll);
    window.ResizeObserver = class {
      observe = () => {};
      unobserve = () => {};
      disconnect = disconnect;
      constructor(callback: ResizeObserverCallback) {
        resized.push(() => callback([], this));
      }
    };
    const page = document.createElement('article');
    page.append(heading);
    document.body.replaceChildren(page);
  });

  afterEach(() => {
    window.ResizeObserver = ResizeObserver;
    document.body.replaceChildren();
  });

  it('keeps the heading at the top while pictures above it load', () => {
    jumpTo(heading);
    expect(heading).toHaveFocus();
    expect(scroll).toHaveBeenCalledWith({ block: 'start' });
    resized.forEach(call => call());
    expect(scroll).toHaveBeenCalledTimes(2);
  });

  it('lets the user scroll away', () => {
    jumpTo(heading);
    window.dispatchEvent(new Event('wheel'));
    expect(disconnect).toHaveBeenCalled();
  });
});
