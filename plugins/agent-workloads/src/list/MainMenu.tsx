import { useState } from 'react';
import IconButton from '@material-ui/core/IconButton';
import Menu from '@material-ui/core/Menu';
import MenuItem from '@material-ui/core/MenuItem';
import MoreVertIcon from '@material-ui/icons/MoreVert';
import { useNavigate } from 'react-router-dom';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useStops } from '../stop/useStops';

/** Leads to the pages that people rarely need. */
export const MainMenu = () => {
  const t = useText();
  const links = useLinks();
  const navigate = useNavigate();
  const hasStops = Boolean(useStops().data?.items.length);
  const [anchor, setAnchor] = useState<HTMLElement>();
  return (
    <>
      <IconButton
        size="small"
        aria-label={t('common.more')}
        aria-haspopup="menu"
        onClick={event => setAnchor(event.currentTarget)}
      >
        <MoreVertIcon />
      </IconButton>
      <Menu
        open={anchor !== undefined}
        anchorEl={anchor}
        onClose={() => setAnchor(undefined)}
      >
        <MenuItem onClick={() => navigate(links.setup())}>
          {t('setup.title')}
        </MenuItem>
        {hasStops && (
          <MenuItem onClick={() => navigate(links.emergencyStops())}>
            {t('stop.recent')}
          </MenuItem>
        )}
      </Menu>
    </>
  );
};
