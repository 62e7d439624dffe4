import { useTimeWords } from '../shared/hooks/useTimeWords';
import { Moment } from '../shared/components/Times';

const LIST = { margin: 0, paddingLeft: 20 };

/** Times in the time zone of a schedule. */
export const NextTimes = (props: {
  times: readonly string[];
  timeZone?: string;
}) => {
  const { times, timeZone = 'Etc/UTC' } = props;
  const say = useTimeWords();
  return (
    <>
      <span>{timeZone}</span>
      <ol style={LIST}>
        {times.map(at => (
          <li key={at}>
            {say.inZone(at, timeZone)} (
            <Moment at={at} isNext timeZone={timeZone} />)
          </li>
        ))}
      </ol>
    </>
  );
};
